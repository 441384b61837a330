// Lessons, tasks and the glossary have their own files, in English and Korean.
import { useSettings } from './use-page.ts';

/** The page's language, or English if the course isn't written in it. */
export const useCourseLanguage = (): 'en' | 'ko' =>
  useSettings(({ language }) => (language === 'ko' ? 'ko' : 'en'));
